import { Alert, Radio, Stack, Text, Textarea } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { AS_TYPED, ErrorText, Icon, SecretWords } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { StrengthMeter } from '../../backups/enrolment/strength-meter.js';
import { strengthOf } from '../../backups/enrolment/strength.js';
import { type Heirs, peopleOf } from './heirs-choice.js';
import type { PhraseDraft, PhraseFault, PhraseSource } from './phrase-draft.js';

interface PhraseProps {
  readonly heirs: Heirs;
  readonly draft: PhraseDraft;
  readonly onChange: (draft: PhraseDraft) => void;
}

interface PhraseFieldsProps extends PhraseProps {
  readonly federation: FederationView;
  /** The owner's identity, which a chosen phrase should not contain. */
  readonly identity: IdentityInput;
  readonly fault: PhraseFault | null;
}

function Warning({ children }: { readonly children: string }): React.JSX.Element {
  return (
    <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
      {children}
    </Alert>
  );
}

/** Shows a new secret phrase to write down, or asks for the one that the beneficiaries already have. */
export function PhraseFields(props: PhraseFieldsProps): React.JSX.Element {
  const { heirs, draft, onChange, federation, identity, fault } = props;
  const { t } = useTranslation('later');
  const { source, generated, typed, again } = draft;
  // The words are blurred meanwhile, so that the owner tests her paper and not the screen.
  const [isTypingBack, setTypingBack] = useState(false);
  const strength = useMemo(() => strengthOf(source === 'own' ? typed : '', identity), [source, typed, identity]);
  if (source === 'none') return <Warning>{t('phrase.honest', { needed: federation.size.recoverThreshold })}</Warning>;
  const field = { ...AS_TYPED, autoComplete: 'off', autosize: true, minRows: 2 };
  return (
    <Stack gap="md">
      {source === 'generated' ? (
        <div style={isTypingBack ? { filter: 'blur(8px)' } : undefined}>
          <SecretWords kind="phrase" words={generated.split(' ')} label={t('phrase.label')} />
        </div>
      ) : (
        <Textarea
          {...field}
          label={t('phrase.label')}
          description={t(`phrase.hints.${source}`)}
          value={typed}
          onChange={(event) => onChange({ ...draft, typed: event.currentTarget.value })}
        />
      )}
      {source === 'own' ? <StrengthMeter strength={strength} federation={federation} /> : null}
      {source === 'known' && again !== null ? (
        <>
          <Warning>{t('phrase.untested')}</Warning>
          <Textarea
            {...field}
            label={t('phrase.again')}
            value={again}
            onChange={(event) => onChange({ ...draft, again: event.currentTarget.value })}
          />
        </>
      ) : null}
      {source === 'known' ? null : (
        <>
          <Text>{t('phrase.keep')}</Text>
          {heirs.plan?.unlock === 'phrase' ? <Warning>{t('phrase.replaces')}</Warning> : null}
          <Textarea
            {...field}
            label={t('phrase.typeBack')}
            value={again ?? ''}
            onFocus={() => setTypingBack(true)}
            onBlur={() => setTypingBack(false)}
            onChange={(event) => onChange({ ...draft, again: event.currentTarget.value })}
          />
        </>
      )}
      {fault === null || fault === 'untested' ? null : <ErrorText>{t(`phrase.faults.${fault}`)}</ErrorText>}
    </Stack>
  );
}

/** Chooses another secret phrase than the default, or none. */
export function PhraseSources({ heirs, draft, onChange }: PhraseProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const sources: readonly PhraseSource[] = [
    ...(heirs.plan?.unlock === 'phrase' ? (['known'] as const) : []),
    'generated',
    'own',
    'none',
  ];
  const isNamed = peopleOf(heirs).length > 0 || heirs.plan?.unlock === 'quorum';
  return (
    <Radio.Group
      label={t('phrase.question')}
      value={draft.source}
      onChange={(source) => onChange({ ...draft, source, typed: '', again: null })}
    >
      <Stack gap="xs" mt="xs">
        {sources.map((source) => (
          <Radio
            key={source}
            size="md"
            value={source}
            label={t(`phrase.sources.${source}`)}
            description={source === 'none' ? t(isNamed ? 'phrase.noneText' : 'phrase.noneNeedsName') : undefined}
            disabled={source === 'none' && !isNamed}
          />
        ))}
      </Stack>
    </Radio.Group>
  );
}
