import type { Mutation } from '../mutation.ts';

/**
 * The leader checks a write against the old ACL while a setACL is pending. It records the new ACL version of the
 * pending change, but not the ACL itself. Fixed in 3.8.8, 3.9.7, and 3.10.0 (CVE-2026-100235).
 */
export const pendingAclIgnored = {
  id: 'pending-acl-ignored',
  slug: 'pending-acl-ignored',
  issues: [],
  edits: [{ layer: 'server', set: 'heedsPendingAcl', to: false }],
  properties: ['I-REF'],
  harm: 'small',
  versions: '3.0.0-3.8.7, 3.9.0-3.9.6',
  difficulty: 1,
} as const satisfies Mutation;
