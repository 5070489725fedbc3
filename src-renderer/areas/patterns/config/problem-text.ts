import type { Problem } from '@shared/contract/patterns';
import { t } from '../../../i18n/text';
import { shortened } from '../../../words/format';

const TYPES = ['boolean', 'integer', 'number', 'string', 'array', 'object', 'null'] as const;

/** What the schema asks of a setting, such as "port must be a whole number". */
export function problemText({ field, rule, limit }: Problem): string {
  return t(`patterns.config.rule.${rule}`, {
    field: field === '' ? t('patterns.config.whole') : shortened(field),
    limit: rule === 'type' ? typesText(limit) : limit,
  });
}

function typesText(names: string): string {
  return names
    .split(', ')
    .map((name) => {
      const type = TYPES.find((each) => each === name);
      return type ? t(`patterns.config.type.${type}`) : name;
    })
    .reduce((first, second) => t('patterns.config.either', { first, second }));
}
