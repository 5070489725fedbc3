import { mount } from '@vue/test-utils';
import { expect, it } from 'vitest';
import FolderFields from './FolderFields.vue';

it.each([
  ['n', '.n'],
  ['$.n', '.n'],
  ['$[0]', '.[0]'],
  ['$ref', '.$ref'],
])('typing %s adds the column %s', async (typed, path) => {
  const form = mount(FolderFields, { props: { modelValue: [] } });
  await form.get('input').setValue(typed);
  await form.trigger('submit');
  expect(form.emitted('update:modelValue')).toEqual([[[path]]]);
});
