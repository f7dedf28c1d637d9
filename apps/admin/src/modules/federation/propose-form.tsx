import { Alert, Button, Checkbox, Stack } from '@mantine/core';
import { useForm } from '@mantine/form';
import { type AdminBody, OFFERED_HOME, proposeRequest } from '@wardkeep/operator';
import { FederationSize, type HomeChoice, LIMITS } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { validateWith } from '../../api/validate.js';
import { useSaveOnLeave } from '../../shell/step-forms.js';
import { homeFaults, HomeFields, homeOf } from './app-home/home-fields.js';
import { draftOf, type TermsDraft, termsFaults, TermsFields, termsOf } from './terms-fields.js';
import { ThresholdFields } from './threshold-fields.js';
import { sizeOf, thresholdsOf, type ThresholdsDraft } from './thresholds.js';

interface Draft extends TermsDraft, ThresholdsDraft, HomeChoice {
  /** Trial mode can be set only at founding. */
  readonly isTrial: boolean;
}

/** Proposes a federation to the guardians whose cards were collected. */
export function ProposeForm(props: { readonly cards: readonly string[] }): React.JSX.Element {
  const { t } = useTranslation();
  const guardians = props.cards.length + 1;
  const majority = Math.floor(guardians / 2) + 1;
  const usual = { recoverThreshold: majority, approvalThreshold: majority };
  const validate = validateWith(proposeRequest);
  const requestOf = (draft: Draft): AdminBody<'propose'> => {
    const { name, policies } = termsOf(draft);
    return {
      name,
      policies: { ...policies, ...(draft.isTrial && { trial: true }) },
      ...thresholdsOf(draft, usual),
      cards: props.cards,
      home: homeOf(draft),
    };
  };
  const form = useForm<Draft>({
    initialValues: {
      ...draftOf({ name: '', policies: { ...LIMITS, openEnrolment: false } }),
      recoverThreshold: null,
      approvalThreshold: null,
      isTrial: false,
      url: OFFERED_HOME,
      holder: '',
    },
    validate: (draft) => ({ ...termsFaults(validate(requestOf(draft))), ...homeFaults(draft) }),
  });
  const propose = useAction('propose', { refetch: ['proposals', 'card'], done: t('propose.done') });
  // Only its own button makes a proposal.
  useSaveOnLeave(() => Promise.resolve(!form.isDirty()));
  const thresholds = thresholdsOf(form.values, usual);
  if (guardians < FederationSize.MINIMUM) {
    return (
      <Alert color="gray" icon={<Icon name="info" />}>
        {t('propose.tooFew', { count: FederationSize.MINIMUM - guardians })}
      </Alert>
    );
  }
  return (
    <form onSubmit={form.onSubmit((draft) => propose.mutate({ body: requestOf(draft) }))}>
      <Stack>
        <TermsFields form={form} isTrial={form.values.isTrial}>
          <ThresholdFields
            guardians={guardians}
            thresholds={thresholds}
            inputProps={(name) => form.getInputProps(name)}
          />
        </TermsFields>
        <HomeFields inputProps={(name) => form.getInputProps(name)} />
        <Checkbox
          label={t('propose.trial')}
          description={t('propose.trialHint')}
          {...form.getInputProps('isTrial', { type: 'checkbox' })}
        />
        <ErrorNotice error={propose.error} />
        <div>
          <Button type="submit" disabled={sizeOf(guardians, thresholds) === null} loading={propose.isPending}>
            {t('propose.submit', { guardians })}
          </Button>
        </div>
      </Stack>
    </form>
  );
}
