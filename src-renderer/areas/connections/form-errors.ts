import type { FailureValue } from '@shared/contract/base/failures';
import { computed, ref, type Ref, shallowRef } from 'vue';
import { failureSentence, failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { failureOf } from '../../rpc/failure';
import { failuresIn, type RunningTest } from './endpoint-test/connection-test';
import { fieldOf } from './failure-field';
import { type ConnectionForm, type FormField, problemsOf } from './form';
import { secretWanted } from './route/route-failures';

/** What the dialog says is wrong: mistakes in its input, and what the engine or an endpoint refused. */
export function useFormErrors(
  form: Readonly<Ref<ConnectionForm>>,
  test: Pick<RunningTest, 'result' | 'error'>,
) {
  /** Whether to show the mistakes of all fields; otherwise only of those the user has left. */
  const tried = ref(false);
  const left = ref<ReadonlySet<string>>(new Set());
  const refused = shallowRef<{ readonly error: unknown; readonly form: ConnectionForm } | null>(null);

  /** The refusal of a save counts until its field changes. */
  const refusals = computed(() => {
    const { value: sent } = refused;
    const saved = sent && failureOf(sent.error);
    const field = saved && fieldOf(saved, sent.form);
    const holds = field && inputOf(sent.form, field) === inputOf(form.value, field);
    const ofTest = test.result.value ? failuresIn(test.result.value) : [];
    return [holds ? saved : null, ...ofTest, failureOf(test.error.value)].filter((each) => each !== null);
  });

  const errors = computed<Readonly<Partial<Record<FormField, string>>>>(() => {
    const texts: Record<string, string> = {};
    for (const [field, problem] of Object.entries(problemsOf(form.value)))
      if (problem && (tried.value || left.value.has(field))) texts[field] = t(problem.key, problem.named);
    for (const refusal of refusals.value) {
      const field = fieldOf(refusal, form.value);
      if (field) texts[field] ??= textAtField(refusal);
    }
    return texts;
  });

  /** A failure of saving or testing that belongs to no field. */
  const failure = computed(() => {
    const other = (error: unknown) => {
      const value = failureOf(error);
      return error !== null && !(value && fieldOf(value, form.value)) ? error : null;
    };
    return other(refused.value?.error ?? null) ?? other(test.error.value);
  });

  function reset(): void {
    tried.value = false;
    left.value = new Set();
    refused.value = null;
  }
  function leave(field: FormField): void {
    if (inputOf(form.value, field) !== '') left.value = new Set([...left.value, field]);
  }
  function showAll(): void {
    tried.value = true;
  }
  function refuse(error: unknown, sent: ConnectionForm): void {
    refused.value = { error, form: sent };
  }
  return { errors, failure, reset, leave, showAll, refuse };
}

/** The route's fields count as one. */
function inputOf(form: ConnectionForm, field: FormField): unknown {
  return field in form ? Reflect.get(form, field) : form.route;
}

/** The advice for a secret is to come to this field. */
function textAtField(failure: FailureValue): string {
  return secretWanted(failure) ? failureText(failure).what : failureSentence(failure);
}
