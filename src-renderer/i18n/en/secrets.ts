export default {
  /** The question before a watch's log is written to a file. */
  log: {
    holds: 'These changes hold secrets',
    mayHold: 'Later changes can hold secrets',
    text: 'The file gets every value in full, with the passwords, tokens and keys that the window hides. Anybody who gets the file can read them.',
    submit: 'Save with secrets',
  },
};
