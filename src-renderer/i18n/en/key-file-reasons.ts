/** Why a file of keys cannot be read, and why a format cannot hold a key. Clauses, without a full stop. */
export const damage = {
  syntax: 'the text breaks the rules of this format',
  shape: 'a field is missing, or is not what this format expects',
  encoding: 'its base64, hex or escape is not valid',
  cut: 'the file ends too early',
  more: 'etcdctl wrote only the first keys ("more": true), so repeat the command without --limit',
  noValues: 'it has no values, as after --keys-only or --count-only',
  empty: 'the file is empty',
  emptyKey: 'the key is empty',
  tooLong: 'it is too long',
  tooMany: 'the file has too many entries for this format',
  tooDeep: 'it nests deeper than 100 levels',
  documents: 'a second YAML document begins, but a file can hold only one',
  tag: 'it has a YAML tag, such as !Ref, that only its own program understands',
  header: 'no row names the columns Key and Value',
  columns: 'the row has more or fewer cells than the header; put a value with a delimiter in double quotes',
  quotes:
    'a quote is not closed, or stands inside a cell; put the cell in double quotes, and double the quotes inside it',
};

export const unfit = {
  keyNotText: 'the key is not text',
  valueNotText: 'its value is not text',
  keyAndFolder: 'it has the name of the exported folder itself',
  keyTooLong: 'the key is too long',
};
