import { expect, it } from 'vitest';
import { computed, nextTick, ref } from 'vue';
import { useFollowedRow } from './followed-row';

/** A question mark is a row that is not loaded. */
it.each([
  ['another one comes before it', ['bc', 'abc'], 2],
  ['the list gets shorter', ['bc', 'c'], 0],
  ['it is loaded again', ['bc', '??', 'cb'], 0],
  ['it was chosen while it loaded', ['??', 'bc', 'abc'], 2],
  ['it is gone', ['bcd', 'bd'], null],
])('no other item becomes active when %s', async (_, [first = '', ...later], expected) => {
  const rows = ref(first);
  const peek = (index: number) => (rows.value[index] === '?' ? undefined : rows.value[index]);
  const active = useFollowedRow({ length: computed(() => rows.value.length), peek }, String);
  active.value = 1;
  for (const each of later) {
    rows.value = each;
    await nextTick();
  }
  expect(active.value).toBe(expected);
});
