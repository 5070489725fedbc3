/** Many keys at once: the selection, its bar, and moving keys. */
export default {
  label: 'Selected keys',
  count: '{n} key selected | {n} keys selected',
  counting: 'Selecting…',
  searching: 'The search is still running. Wait for it, or stop it.',
  none: 'None of the selected keys exists now.',
  clear: 'Clear the selection',
  moved: 'The list changed while its rows were read. Select them again.',
  tooLarge: 'Too many rows to select one by one',
  tooLargeText:
    'The limit is {n} rows, or {size} of names. Select their folder, or select all and take some out.',
  button: { remove: 'Delete…', move: 'Move…', copy: 'Copy to…', export: 'Export…', lease: 'Lease…' },
  menu: {
    remove: 'Delete {n} key… | Delete {n} keys…',
    move: 'Move {n} key… | Move {n} keys…',
    copy: 'Copy {n} key to… | Copy {n} keys to…',
    export: 'Export {n} key… | Export {n} keys…',
    lease: 'Change the lease of {n} key… | Change the lease of {n} keys…',
  },
  command: {
    remove: 'Delete the selected keys…',
    move: 'Move the selected keys…',
    copy: 'Copy the selected keys to…',
    export: 'Export the selected keys…',
    lease: 'Change the lease of the selected keys…',
  },
  exportHits: 'Export hits…',
  removeTitle: 'Delete {n} key | Delete {n} keys',
  review: 'Review…',
  move: {
    action: 'Rename or move…',
    command: 'Rename or move the open key or folder…',
    title: {
      key: 'Rename or move key',
      folder: 'Rename or move folder',
      selection: 'Move {n} key | Move {n} keys',
    },
    text: 'etcd cannot rename, so each key is written under its new name and deleted. It keeps its value and its lease.',
    name: 'New name',
    folder: 'To folder',
    example: '{from}name becomes {to}name',
    same: 'Nothing would move. Type another name.',
  },
  copy: {
    title: 'Copy {n} key | Copy {n} keys',
    keepLeases: 'Keep their leases, within the same cluster',
  },
  lease: {
    title: 'Change the lease of {n} key | Change the lease of {n} keys',
    hint: 'The keys are deleted when this lease ends. Leave it empty to take their leases away.',
    ttlHint: 'Grants one lease for all of them. Its time runs from the start of the review.',
  },
};
