/** Ways to find keys: completion, search, "Go to key" and bookmarks. */
export default {
  complete: { list: 'Suggestions', keys: '{n} key | {n} keys', more: 'Keep typing to see others' },
};
