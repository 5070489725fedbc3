import { ref, type Ref, watch } from 'vue';
import { nameOf } from './choice';
import { useConnection } from './current';

/** Whether a dialog about the current connection is open. It closes when the window goes to another one, as by Back or a notification. */
export function useConnectionDialog(): Ref<boolean> {
  const connection = useConnection();
  const isOpen = ref(false);
  watch(
    () => connection.ref && nameOf(connection.ref),
    () => (isOpen.value = false),
  );
  return isOpen;
}
