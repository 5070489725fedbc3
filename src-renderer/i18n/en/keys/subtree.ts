/** The dialog that edits the keys of a folder as one YAML document. */
export default {
  open: 'Edit as YAML…',
  command: 'Edit the folder as YAML…',
  title: 'Edit folder as YAML',
  editor: 'Keys as YAML',
  reading: 'Reading the keys…',
  hint: 'Each value is one key. The items of a list are numbered from 0.',
  unfit: {
    large: 'This folder has more than {keys} keys or {size}. Choose a smaller one.',
    binary: 'This folder holds binary data or Kubernetes objects. Edit its keys one by one.',
  },
  mistake: {
    syntax: 'Line {line}: {detail}',
    documents: 'Line {line}: a second document begins here. Put all keys in one.',
    twice: 'Line {line}: {detail} is defined twice.',
    long: 'This text is too large or too complex for one transaction. Save it in smaller steps.',
    shape:
      'Line {line}: use only mappings and lists of scalars, without aliases or tags. Put anything else in quotes.',
  },
  tooMany: 'This changes {n} keys, and one transaction takes {limit}. Save it in smaller steps.',
  counts: '{created} to create, {changed} to change, {deleted} to delete, in one transaction.',
  conflict: 'This attempt saved nothing, because keys changed meanwhile.',
  changed: 'Keys have changed since you began this edit.',
  compared: 'Your edit is now compared with what they hold.',
  leasedGone:
    'A leased key is gone, and saving creates it again without a lease. | {n} leased keys are gone, and saving creates them again without a lease.',
  leased: '{keys} has a lease | {keys} have leases',
  broken: '{keys} will no longer be valid JSON.',
  leasedText:
    'A leased key is deleted when its lease ends. A lease does not follow a value that you rename or move in a list.',
  stillSaving: 'Your earlier save has not finished. “Discard edits” takes it back if it was not sent yet.',
  kept: 'Your edit of {prefix} is not saved',
  keptText: 'It is kept with the unsaved edits, below the tree of keys.',
  secrets: 'This folder holds private keys or passwords, and the editor shows them.',
  stored: 'Before your changes',
  edited: 'With your changes',
  discard: 'Discard edits',
  review: 'Review changes',
  back: 'Back',
  save: 'Save',
  saved: 'Saved the change of {n} key. | Saved the changes of {n} keys.',
};
