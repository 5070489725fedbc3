import type { MemberRow, MembersState } from '@shared/contract/members';
import type { MetricsProblem } from '@shared/contract/metrics';
import type { Fetched } from '../etcd/metrics/fetch';
import type { Scrape } from '../etcd/metrics/scrape';

/** What one round of scrapes found for one member. */
export type Finding = Fetched & {
  /** In hex; null while it has never told it. */
  readonly memberId: string | null;
  readonly name: string;
  /** The first of the connection's endpoints that leads to it; null when none does. */
  readonly endpoint: string | null;
};

/**
 * Scrapes each member once. The addresses that the connection names come first, and a member that none of them covers is
 * asked at its own endpoint. A scrape belongs to the member whose ID it holds, wherever it came from.
 */
export async function scrapeMembers(
  state: MembersState,
  named: readonly string[],
  fetch: (address: string) => Promise<Fetched>,
): Promise<Finding[]> {
  const { rows, list, clusters } = state;
  // Different clusters can have members with the same ID.
  if (clusters !== null)
    return rows.map(({ name, endpoint }) => ({
      memberId: null,
      name,
      endpoint,
      problem: { kind: 'divided' },
    }));
  const fetchAll = (addresses: readonly string[]) =>
    Promise.all(addresses.map(async (address) => [address, await fetch(address)] as const));
  const answers = new Map(await fetchAll(named));
  const scrapeOf = (id: string | null) =>
    [...answers.values()].flatMap((each) => scrapeIn(each) ?? []).find(({ memberId }) => memberId === id);
  const left = rows.filter((row) => !isStopped(row) && !scrapeOf(idOf(row)) && !answers.has(row.endpoint));
  for (const [address, answer] of await fetchAll(left.map(({ endpoint }) => endpoint)))
    answers.set(address, answer);

  const found = rows.map((row) => {
    const listed = list?.find(
      ({ node, clientUrls }) => node === row.name || clientUrls.includes(row.endpoint),
    );
    const memberId = idOf(row) ?? scrapeIn(answers.get(row.endpoint))?.memberId ?? listed?.memberId ?? null;
    const name = list?.find((each) => each.memberId === memberId)?.name ?? row.name;
    return { memberId, name, endpoint: row.endpoint, row };
  });
  const others = (list ?? []).map(({ memberId, name }) => ({ memberId, name, endpoint: null, row: null }));
  const members = [...found, ...others].filter(
    ({ memberId }, at, all) =>
      memberId === null || all.findIndex((each) => each.memberId === memberId) === at,
  );
  const problemAt = (address: string): MetricsProblem => {
    const answer = answers.get(address);
    return answer && 'problem' in answer ? answer.problem : { kind: 'other-member', address };
  };
  const isUseless = (address: string) =>
    !members.some(({ memberId }) => memberId === scrapeIn(answers.get(address))?.memberId);
  return members.map(({ row, ...member }) => {
    const name = member.name || (member.memberId ?? '');
    const scrape = scrapeOf(member.memberId);
    if (scrape) return { ...member, name, scrape };
    if (!row) return { ...member, name, problem: { kind: 'no-address' } };
    if (isStopped(row)) return { ...member, name, problem: { kind: 'stopped' } };
    return { ...member, name, problem: problemAt(named.find(isUseless) ?? row.endpoint) };
  });
}

function scrapeIn(answer: Fetched | undefined): Scrape | undefined {
  return answer && 'scrape' in answer ? answer.scrape : undefined;
}

function idOf({ status, hidden }: MemberRow): string | null {
  return hidden?.memberId ?? status?.memberId ?? null;
}

/** Another etcd may answer at the address of a local node that does not run. */
function isStopped({ failure }: MemberRow): boolean {
  return failure?.code === 'ENDPOINT_UNREACHABLE' && failure.data.reason.kind === 'not-running';
}
