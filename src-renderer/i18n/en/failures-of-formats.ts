/** Failures of the formats of other tools. */
export default {
  KEY_FILE_TOO_LARGE: {
    what: '{name} is larger than {limitMib} MiB, the limit for YAML, nested JSON, .env and .properties.',
    next: 'Split the file. For large exports, use Quorate’s own format, which has no limit.',
  },
};
