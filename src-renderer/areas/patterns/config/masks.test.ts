import { expect, it } from 'vitest';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import { useMasks } from './masks';

it('an earlier secret and an edit that replaces a secret are hidden, too', () => {
  const keys = [{ name: 'token', service: '', before: 'old', after: 'now', maskedBefore: '••••••••' }];
  const entries = [sampleEntry({ name: 'token', value: 'now', masked: '••••••••' })];
  const { maskedOf } = useMasks(
    () => sampleSite(entries, [{ revision: '3', at: 0, keys }]),
    () => [{ name: 'token', value: 'next', modRevision: '3', read: 'now' }],
  );
  expect(['old', 'now', 'next', 'other'].map(maskedOf)).toEqual(['••••••••', '••••••••', '••••••••', null]);
});
