import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Vacancy } from '@shared/contract/health';
import type { Component, ComputedRef } from 'vue';
import type { Connection } from '../connection/current';
import type { MenuItem } from '../ui/overlays/menu';
import type { MemberView } from './nodes';

/** A word beside a cluster's name; `hint` explains it. */
export interface HeaderBadge {
  readonly id: string;
  readonly tone: 'muted' | 'accent' | 'danger';
  readonly icon?: Component;
  readonly text: string;
  readonly hint?: string;
}

/** A sentence about the cluster as a whole; `tone` is a class for its icon. */
export interface StoryLine {
  readonly icon: Component | null;
  readonly tone: string;
  readonly text: string;
  /** The part of the text that stands out, such as a duration. */
  readonly strong?: string | undefined;
  /** What its words mean, as a tooltip. */
  readonly hint?: string | undefined;
}

/** One line of a member's details. */
export interface MemberFact {
  readonly label: string;
  readonly value: string;
  /** What a button beside it copies; null for none. */
  readonly copy: 'endpoint' | 'memberId' | 'folder' | null;
  /** Shows what it names, such as a folder. */
  readonly open?: { readonly label: string; readonly run: () => void } | undefined;
}

/** What disturbs the way from one member to another, in a few words. */
export interface LinkWords {
  readonly isCut: boolean;
  readonly text: string;
}

/** An election that is news. */
export interface NewElection {
  /** How long nobody led before it. Milliseconds. */
  readonly afterMs: number;
  /** Whether there was no quorum meanwhile, so that most of the time was no election. */
  readonly lackedQuorum: boolean;
}

/** The displayed cluster, from the view of one kind of connection. */
export interface ClusterParts {
  readonly name: string;
  readonly menuLabel: string;
  readonly menu: readonly MenuItem[];
  readonly badges: readonly HeaderBadge[];
  readonly story: readonly StoryLine[];
  readonly ringLabel: string;
  /** What disturbs the way from one member to another, by their names; null for nothing that is known. */
  readonly linkTrouble: (from: string, to: string) => LinkWords | null;
  /** Why the ring has no leader; null while somebody leads. */
  readonly vacancy: Vacancy | null;
  /** The election that is just over; null for none. */
  readonly elected: NewElection | null;
  readonly members: readonly MemberView[];
  /** The member whose details are open. */
  readonly chosen: MemberView | null;
  /** Accessible name of the details. */
  readonly detailLabel: string;
  readonly facts: readonly MemberFact[];
  /** Why the members are unavailable; null while they are available, or when another part already says why. */
  readonly error: unknown;
  /** Replaces ring and table when these would have nothing to show. */
  readonly instead: Component | null;
}

/** What one kind of connection adds to the cluster view. Its area supplies it. */
export interface ClusterKind {
  readonly kind: ConnectionRef['kind'];
  /** Called in the view's setup. `parts` is null while no connection of this kind is shown. */
  readonly use: () => {
    readonly parts: ComputedRef<ClusterParts | null>;
    readonly choose: (member: string) => void;
    /** The menu of a member's card. */
    readonly menuOf: (member: string) => readonly MenuItem[];
    /** What drawing in the ring does, by the members' IDs; null while links cannot be broken. */
    readonly draw: ComputedRef<{
      /** A member was pulled out of the ring. */
      readonly pull: (member: string) => void;
      /** A line was drawn between the members. */
      readonly divide: (sides: readonly (readonly string[])[]) => void;
    } | null>;
  };
  /** Called in the setup of the list of connections: the menu of one of this kind. */
  readonly useMenu: () => (connection: Connection) => readonly MenuItem[];
  /** Below the story: what lasts and has a way back. */
  readonly faults?: Component;
  /** Actions on the whole cluster, at the end of the header. */
  readonly headerEnd: Component;
  /** What the details say about a member above its figures; its prop is `view`. */
  readonly explanation: Component;
  /** Shown at the right of the details' title; its prop is `view`. */
  readonly detailEnd?: Component;
  /** At the corner of a card of the ring; its props are `view`, `compact` (room for one button) and the model `menuOpen`. */
  readonly toolbar?: Component;
}
