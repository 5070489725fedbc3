import type { Component } from 'vue';
import { useAreas } from '../../../navigation/area';
import UiTextInput from '../../../ui/form/UiTextInput.vue';

/** The field for a lease, which the area of leases hands in. Without that area, an ID is typed. */
export function useLeaseField(): Component {
  return useAreas().find((area) => area.leaseField)?.leaseField ?? UiTextInput;
}
