import { expect, it } from 'vitest';
import { eraseKept } from './kept-data';

it('keeps all folders until an interrupted restore is undone', async () => {
  const erased = eraseKept(
    { name: 'local', aside: '20261123170000' },
    { folder: '/nowhere' },
    'data-20261123170000',
  );
  await expect(erased).rejects.toMatchObject({ code: 'KEPT_DATA_NEEDED' });
});
