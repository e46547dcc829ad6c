/** The unmodeled bugs that runs warn about. They're apart from the other descriptions, which a run doesn't load. */

export const EDITED_MEMBERS_BUG = {
  issue: 3829,
  title: "Leader can't commit after a rolling restart changes the members",
  versions: '3.5.3-3.5.8, 3.6.0-3.6.1',
};

export const SILENT_HOST_BUG = {
  issue: 3756,
  title: 'Election stalls while a server connects to a silent host',
  versions: '3.4.0-3.5.7, 3.6.0',
};
