import { type ClientFinding, type FindingEvidence, showsHarm } from '@shared/contract/client-findings';
import type { ClientProcess } from '../../local/relay/traffic/report';
import { isoAt, type Suspicion } from './suspicion';

const idOf = ({ id, evidence }: Suspicion) => `${evidence.kind} ${id}`;

/** Turns the suspicions about one process into its findings, one of each kind. */
export class Verdicts {
  readonly #id: string;
  readonly #process: ClientProcess;
  readonly #findings = new Map<FindingEvidence['kind'], ClientFinding>();
  /** The suspicions that have been due. Another outage does not take a verdict back. */
  #proven = new Set<string>();
  /** How many suspicions await a verdict. */
  undecided = 0;

  constructor(id: string, process: ClientProcess) {
    this.#id = id;
    this.#process = process;
  }

  get findings(): ClientFinding[] {
    return [...this.#findings.values()];
  }

  /** Takes all present suspicions. With `only`, the findings of other kinds stay as they are. */
  judge(now: number, suspicions: readonly Suspicion[], only?: FindingEvidence['kind']): void {
    const proven = suspicions.filter((each) => each.state === 'due' || this.#proven.has(idOf(each)));
    this.#proven = new Set(proven.map(idOf));
    this.undecided = suspicions.filter(
      (each) => each.state === 'undecided' && !this.#proven.has(idOf(each)),
    ).length;
    const seen = proven.map(({ evidence }) => evidence);
    for (const kind of only ? [only] : new Set([...this.#findings.keys(), ...seen.map((each) => each.kind)]))
      this.#update(
        now,
        kind,
        seen.filter((each) => each.kind === kind),
      );
  }

  #update(now: number, kind: FindingEvidence['kind'], cases: readonly FindingEvidence[]): void {
    const before = this.#findings.get(kind);
    const standing = before?.resolvedAt === null ? before : null;
    const evidence = cases.find(showsHarm) ?? cases[0];
    if (evidence)
      this.#findings.set(kind, {
        id: `${this.#id} ${kind}`,
        process: this.#process,
        evidence,
        others: cases.length - 1,
        foundAt: standing?.foundAt ?? isoAt(now),
        resolvedAt: null,
      });
    // A client that reaches a second member has known it all along.
    else if (kind === 'one-member') this.#findings.delete(kind);
    else if (standing) this.#findings.set(kind, { ...standing, resolvedAt: isoAt(now) });
  }
}
