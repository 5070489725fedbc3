import { readScrape, type Scrape } from './scrape';

/** A scrape at a time in seconds, with these lines. */
export function scrapeAt(seconds: number, lines: readonly string[] = [], memberId = 'a1'): Scrape {
  const scrape = readScrape(
    [`etcd_server_id{server_id="${memberId}"} 1`, ...lines].join('\n'),
    seconds * 1000,
  );
  if (!scrape) throw new Error('The lines are no scrape');
  return scrape;
}

/** The lines of a histogram, from the number of observations up to each bound. */
export function buckets(name: string, counts: Readonly<Record<string, number>>, labels = ''): string[] {
  return Object.entries(counts).map(([bound, count]) => `${name}_bucket{${labels}le="${bound}"} ${count}`);
}
