import type { Mutation } from '../mutation.ts';

/**
 * The leader checks a write against the old ACL while a setACL is pending. It records the new ACL version of the
 * pending change, but not the ACL itself. All releases do this.
 */
export const pendingAclIgnored = {
  id: 'pending-acl-ignored',
  slug: 'pending-acl-ignored',
  issues: [],
  edits: [{ layer: 'server', set: 'heedsPendingAcl', to: false }],
  properties: ['I-REF'],
  harm: 'small',
  versions: '3.0.0-master',
  difficulty: 1,
} as const satisfies Mutation;
