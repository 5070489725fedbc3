import { notes } from './en-notes';

/** The report of a drill of the user's program. */
export const program = {
  outcome: {
    survived: 'Your program survived.',
    failed: 'Your program did not survive.',
    undecided: 'Quorate cannot tell whether your program survived.',
  },
  verdict: {
    survived: 'It kept running, and worked after the last fault.',
    'ended-early':
      'It ended before the drill did, with status {status}. It must keep running until the drill is over.',
    'not-recovered': 'It had not recovered when the drill stopped waiting for it.',
    harmed: 'It kept running, but a fault harmed it. See the findings.',
    'never-connected':
      'It never connected, so there was no fault. It must take its endpoints from ETCD_ENDPOINTS.',
    interrupted: 'The drill was interrupted.',
    unplanned: 'The drill did not go as planned. See its steps.',
    tls: 'TLS hides its calls. Run the drill without TLS to see them.',
    'not-grpc': 'It made no gRPC call, and Quorate cannot read any other kind.',
    'no-evidence':
      'After the last fault, nothing showed that it works. Let it make calls, or get events from its watch, until the drill is over.',
    unsettled: 'A watch or a lease of it was neither back nor lost when the drill stopped waiting.',
  },
  endedUnconnected: 'It ended with status {status}.',
  untouched: 'No fault hit a member that it was using. A rolling restart hits every member.',
  facts: {
    title: 'Your program',
    value: 'What it met',
    members: 'Members that it used',
    calls: 'Calls',
    callCounts: '{succeeded} succeeded, {failed} failed',
    outage: 'Longest time without a success',
    outageOpen: '{time}, until the end',
    watches: 'Watches',
    watchCounts: '{lost} lost, {resumed} resumed',
    leases: 'Leases',
    leaseCounts: '{kept} kept, {lost} lost, {pending} not yet renewed',
  },
  faults: {
    title: 'Fault',
    isTouched: 'Hit a member that it used',
    success: 'Next success',
    yes: 'yes',
    no: 'no',
    successAt: 'after {time}, at {member}',
    none: 'none',
    kind: { ...notes.did, split: notes.done.split, fill: notes.done.fill },
  },
  failures: {
    title: 'Failure',
    count: 'Calls',
    methods: 'Methods',
    message: 'Message',
    cancelled: 'Cancelled or timed out',
    lost: 'Connection lost',
  },
  methods: { title: 'Method', succeeded: 'Succeeded', failed: 'Failed' },
  finding: { harm: 'Finding', advice: 'Advice', resolved: 'Resolved', title: '{kind} ({name}): {title}.' },
  skipped: '{n} call came too fast to be counted. | {n} calls came too fast to be counted.',
  unseen:
    'Quorate sees the calls that reach a member’s port. It does not see refused connections, or calls that the client never sent. Time in which the program asks for nothing is not an outage.',
};
