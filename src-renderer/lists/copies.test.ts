import { expect, it } from 'vitest';
import { copied, type CopiedRows } from './copies';

const columns = [
  { id: 'name', title: 'Name' },
  { id: 'size', title: 'Size', figures: true },
  { id: 'note', title: 'Note' },
];
const sample: CopiedRows = {
  columns,
  rows: [
    [{ text: 'n1' }, { text: '20 kB', value: 20_480 }, { text: '' }],
    [{ text: 'node' }, { text: '8 B', value: 8 }, { text: 'says "no",\nthen stops' }],
  ],
};

it('text has aligned columns under their titles, with figures on the right', () => {
  const rows = sample.rows.map((row) => row.slice(0, 2));
  expect(copied('text', { columns: columns.slice(0, 2), rows })).toBe(
    ['Name   Size', 'n1    20 kB', 'node    8 B'].join('\n'),
  );
});

it('CSV has exact values, and quotes what would break it', () => {
  expect(copied('csv', sample)).toBe('Name,Size,Note\r\nn1,20480,\r\nnode,8,"says ""no"",\nthen stops"\r\n');
});

it('CSV has no formula, whoever wrote it, and figures stay figures', () => {
  const cells = ['=HYPERLINK("http://x",1)', '@SUM(1)', '+1+2', '-5', '+1.5', '-a', 'a=b'].map((text) => ({
    text,
  }));
  const rows = cells.map((cell) => [cell]);
  expect(
    copied('csv', { columns: columns.slice(0, 1), rows })
      .split('\r\n')
      .slice(1, -1),
  ).toEqual([`"'=HYPERLINK(""http://x"",1)"`, "'@SUM(1)", "'+1+2", '-5', '+1.5', "'-a", 'a=b']);
});

it('JSON has an object a row, with exact values under the IDs of the columns', () => {
  expect(JSON.parse(copied('json', sample))).toEqual([
    { name: 'n1', size: 20_480, note: '' },
    { name: 'node', size: 8, note: 'says "no",\nthen stops' },
  ]);
});

it('a cell cannot forge another row or cell', () => {
  const one = (text: string) => ({ columns: columns.slice(0, 1), rows: [[{ text }]] });
  expect(copied('text', one('a\n=5\u001b'))).toBe('Name\na\\u000a=5\\u001b');
  expect(copied('csv', one('x;=2\u001b'))).toBe("Name\r\nx;'=2\\u001b\r\n");
});
