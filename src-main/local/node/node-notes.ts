import { missingData } from '../data/missing-data';
import type { NodeFate, NodeRecord } from '../record/record';
import { type Ended, endedAs, lackedPort, saysRemoved } from './node-fate';

/** What the notes need of their node. */
interface Noted {
  readonly folder: string;
  readonly dataFolder: string;
  readonly logFile: string;
  /** Its state changed. */
  readonly changed: () => void;
  /** Its record must be saved. */
  readonly recordChanged: () => void;
}

/**
 * The state of a node that does not depend on its process: its record, its place among the members, and how its last
 * run ended.
 */
export class NodeNotes {
  readonly #node: Noted;
  #record: NodeRecord;
  #ended: Ended;

  constructor(record: NodeRecord, node: Noted) {
    this.#node = node;
    this.#record = record;
    this.#ended = endedAs(record.fate, this.run);
    this.noteData();
  }

  /** The record as saved to disk. */
  get record(): NodeRecord {
    return this.#record;
  }

  /** The node's state while it has no process. */
  get ended(): Ended {
    return this.#ended;
  }

  /** Where the log of its last run is. */
  get run() {
    return { folder: this.#node.folder, logFile: this.#node.logFile, logOffset: this.#record.logOffset };
  }

  /** Changes the record. The caller has it saved. */
  change(change: Partial<NodeRecord>): void {
    this.#record = { ...this.#record, ...change };
  }

  /** Changes the record, and has it saved. */
  save(change: Partial<NodeRecord>): void {
    this.change(change);
    this.#node.recordChanged();
  }

  /** Changes the record, and has it saved and shown. */
  tell(change: Partial<NodeRecord> = {}): void {
    this.save(change);
    this.#node.changed();
  }

  /** Notes how its last run ended. The caller has that saved. */
  noteFate(fate: NodeFate): void {
    this.change({ fate });
    this.#ended = endedAs(fate, this.run);
    this.noteData();
  }

  /** It counts as stopped in the record, and shows as `ended` until it starts or the app closes. */
  noteStopped(ended: Ended): void {
    this.change({ fate: { kind: 'stopped' } });
    this.#ended = ended;
  }

  /** Runs `work`, which stops and starts the node. The stop saves a note that tells the next app why the node may be down. */
  async whileRestarting(work: () => Promise<void>): Promise<void> {
    this.change({ restarting: true });
    try {
      await work();
    } finally {
      if (this.#record.restarting) this.save({ restarting: undefined });
    }
  }

  /** Notes that it has data, once it has; says whether that is new. */
  noteData(): boolean {
    if (this.#record.hasData || missingData(this.#node.dataFolder) !== null) return false;
    this.change({ hasData: true });
    return true;
  }

  /** Records the role that the node is joining as; null once it has that role. */
  joinAs(role: NodeRecord['joins'] | null): void {
    this.noteData();
    this.tell({ joins: role ?? undefined });
  }

  /** Its data is gone, so it joins the others as a new node. */
  joinAnew(role: NodeRecord['joins']): void {
    this.change({ hasData: undefined, awaitsData: true, isRemoved: undefined, movedFrom: undefined });
    this.noteStopped({ kind: 'stopped' });
    this.joinAs(role ?? null);
  }

  /** Notes whether it answers as a learner. */
  noteLearner(isLearner: boolean): void {
    if (isLearner !== (this.#record.isLearner ?? false)) this.tell({ isLearner: isLearner || undefined });
  }

  /** Notes whether its member was removed outside Quorate. A node that is still to join has none. */
  noteRemoved(isRemoved: boolean): void {
    if (this.#record.joins || isRemoved === (this.#record.isRemoved ?? false)) return;
    if (!isRemoved && saysRemoved(this.#record.fate)) this.noteFate({ kind: 'stopped' });
    this.tell({ isRemoved: isRemoved || undefined });
  }

  /** From its next start on it listens at this port for clients, and at the next one for the other nodes. */
  moveTo(clientPort: number): void {
    const [known, peerPort] = [this.#record.movedFrom ?? this.#record.peerPort, clientPort + 1];
    if (lackedPort(this.#ended)) this.noteFate({ kind: 'stopped' });
    this.tell({
      clientPort,
      peerPort,
      movedFrom: known === peerPort ? undefined : known,
      formerPeerPorts: [...new Set([...(this.#record.formerPeerPorts ?? []), known])],
    });
  }

  /** The members know its peer port. */
  notePlaced(): void {
    if (this.#record.movedFrom !== undefined) this.tell({ movedFrom: undefined });
  }

  /** There is a copy of its data from that moment; undefined for none that it could start with. */
  noteCopy(at: string | undefined): void {
    this.tell({ copiedAt: at });
  }
}
