/**
 * What `v-bind` gives a `UiSelect` or `UiSegmented` that chooses one of `values` for the field `name` of a reactive
 * form. Unlike `v-model`, it keeps the field's type.
 */
export function choice<Name extends string, Value extends string>(
  form: Record<NoInfer<Name>, NoInfer<Value>>,
  name: Name,
  values: readonly Value[],
  labelOf: (value: Value) => string,
) {
  return {
    options: values.map((value) => ({ value, label: labelOf(value) })),
    modelValue: form[name],
    'onUpdate:modelValue': (chosen: string) => {
      form[name] = values.find((value) => value === chosen) ?? form[name];
    },
  };
}
