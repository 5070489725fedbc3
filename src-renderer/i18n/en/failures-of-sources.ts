/** Failures of reading and writing keys in files. */
export default {
  KEY_FILE_DAMAGED: {
    what: 'Line {line} of {name} cannot be read: {reason}.',
    next: 'Nothing was written. Correct the file, or choose another format.',
  },
  KEY_FILE_DUPLICATE: {
    what: '{name} has the key {key} twice, in line {other} and line {line}.',
    next: 'Nothing was written. Remove one of the two.',
  },
  KEY_FILE_MASKED: {
    what: '{name} was exported without its secrets, so the value of {key} is masked.',
    next: 'Export the keys again with their secrets, or remove the masked keys from the file.',
  },
  KEY_FILE_NEWER: {
    what: 'A newer version of Quorate wrote {name}.',
    next: 'Update Quorate, or export the keys again as etcdctl’s JSON.',
  },
  TRANSFER_GONE: {
    what: 'Quorate no longer has this file.',
    next: 'Choose the file again, or repeat the export.',
  },
  FORMAT_CANNOT_HOLD: {
    what: 'This format cannot hold the key {key}: {reason}.',
    next: 'Export in Quorate’s own format or as etcdctl’s JSON. Both hold any key and value.',
  },
};
