import { SimpleGrid } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { NumberField } from '../../shell/number-field.js';
import { SizeFacts } from './size-facts.js';
import { sizeOf, type Thresholds } from './thresholds.js';

interface Props {
  readonly guardians: number;
  readonly thresholds: Thresholds;
  readonly inputProps: (name: keyof Thresholds) => object;
}

export function ThresholdFields({ guardians, thresholds, inputProps }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const size = sizeOf(guardians, thresholds);
  const majority = Math.floor(guardians / 2) + 1;
  return (
    <>
      <SimpleGrid cols={{ base: 1, sm: 2 }} style={{ alignItems: 'end' }}>
        {(['recoverThreshold', 'approvalThreshold'] as const).map((name) => (
          <NumberField
            key={name}
            label={t(`propose.${name}`)}
            description={t(`propose.${name}Hint`, { guardians })}
            min={0}
            {...inputProps(name)}
            value={thresholds[name]}
            error={
              size === null && name === 'approvalThreshold' && t('propose.thresholdFault', { majority, guardians })
            }
          />
        ))}
      </SimpleGrid>
      {size === null ? null : <SizeFacts size={size} />}
    </>
  );
}
