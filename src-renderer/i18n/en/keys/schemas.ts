/** The dialog that binds protobuf messages to keys. */
export default {
  open: 'Protobuf schemas…',
  title: 'Protobuf schemas',
  description:
    'Bind a message type to keys to read and edit their values as JSON. Nothing is written to the cluster.',
  bindings: 'Bindings of this connection',
  none: 'This connection has no bindings yet.',
  order: 'When several fit a key, the first one counts.',
  remove: 'Remove the binding of {keys}',
  files: {
    label: 'Schema',
    add: 'Add files…',
    addFolder: 'Add a folder…',
    clear: 'Clear',
    hint: '.proto files with their imports, or a descriptor set from protoc or buf. Quorate keeps a copy.',
    chosen: '{name} | {n} files',
    needed: 'Add the files of the schema first.',
  },
  type: {
    label: 'Message type',
    list: 'Message types',
    more: 'Type to find more.',
    unknown: 'Choose one of the schema’s message types.',
  },
  prefix: 'Keys start with',
  prefixHint: 'Leave it empty for all keys.',
  suffix: 'Keys end with',
  suffixHint: 'Optional, such as /Tablet for Vitess.',
  badEscape: 'A backslash must start an escape, such as \\x00. Type two for a backslash.',
  bind: 'Bind',
};
