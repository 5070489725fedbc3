import { noCondition } from '@shared/contract/watch-rules';
import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { useConnection } from '../../../connection/current';
import { useLogFilter } from '../../../lists/log/log-filter';

export const callKinds = ['all', 'reads', 'writes', 'watches', 'leases', 'locks'] as const;
type CallKind = (typeof callKinds)[number];

const METHODS: Readonly<Record<CallKind, readonly string[]>> = {
  all: [],
  reads: ['Range', 'RangeStream'],
  writes: ['Put', 'DeleteRange', 'Txn'],
  watches: ['Watch'],
  leases: ['LeaseGrant', 'LeaseKeepAlive', 'LeaseRevoke', 'LeaseTimeToLive', 'LeaseLeases'],
  locks: ['Lock', 'Unlock', 'Campaign', 'Proclaim', 'Leader', 'Observe', 'Resign'],
};

/** What the user has chosen in the view. It lasts over a jump to Keys or Leases, until another cluster is shown. */
export const useClientsView = defineStore('clients', () => {
  const connection = useConnection();
  /** The ID of the client whose details are open. */
  const selected = ref<string | null>(null);
  const follows = ref(true);

  const common = useLogFilter();
  const { typed, mistake, bytes, form, condition } = common;
  const kind = ref<CallKind>('all');
  /** The ID of the only client whose calls are shown; '' for all. */
  const client = ref('');
  /** The name of the only member whose calls are shown; '' for all. */
  const member = ref('');
  const onlyFailed = ref(false);

  const narrows = computed(
    () =>
      common.narrows.value ||
      kind.value !== 'all' ||
      client.value !== '' ||
      member.value !== '' ||
      onlyFailed.value,
  );
  /** The filter as the engine takes it. */
  const applied = computed(() => ({
    search: bytes.value,
    key: condition.value.key,
    lease: condition.value.lease,
    methods: [...METHODS[kind.value]],
    client: client.value === '' ? null : client.value,
    member: member.value === '' ? null : member.value,
    onlyFailed: onlyFailed.value,
  }));

  function clearFilter(): void {
    common.set('', noCondition);
    kind.value = 'all';
    client.value = '';
    member.value = '';
    onlyFailed.value = false;
  }

  watch(
    () => connection.cluster?.id,
    () => {
      selected.value = null;
      follows.value = true;
      clearFilter();
    },
    { flush: 'sync' },
  );

  return {
    selected,
    follows,
    typed,
    mistake,
    form,
    condition,
    kind,
    client,
    member,
    onlyFailed,
    narrows,
    applied,
    clearFilter,
  };
});
