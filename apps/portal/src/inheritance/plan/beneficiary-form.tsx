import { Button, NativeSelect } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { mayBeSamePerson } from '@wardkeep/client/internal';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NOBODY } from '../../backups/enrolment/person.js';
import { Folded } from '../../backups/enrolment/folded.js';
import { IdentityForm } from '../../backups/enrolment/identity-form.js';
import { isMailFit } from './draft-fault.js';
import type { ExecutorDraft } from './family-draft.js';
import { ReachFields } from './reach-fields.js';

type Details = Omit<ExecutorDraft, 'digest' | 'identity'>;

interface BeneficiaryFormProps {
  /** Empty while the guardians are not known yet. */
  readonly guardians: FederationView['guardians'];
  /** Undefined for a new beneficiary. */
  readonly initial: ExecutorDraft | undefined;
  readonly next?: string;
  readonly onBack: () => void;
  readonly onDone: (person: ExecutorDraft) => void;
  /** Offers a second way to submit, which leads to another person. */
  readonly onAnother?: (person: ExecutorDraft) => void;
}

/** Asks whether a beneficiary is a guardian, whose vote on the inheritance must not count. */
export function GuardianSelect(props: {
  readonly guardians: FederationView['guardians'];
  /** Needed if the page asks about several people. */
  readonly name?: string | undefined;
  readonly value: number | null;
  readonly onChange: (guardianIndex: number | null) => void;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <NativeSelect
      size="md"
      label={props.name === undefined ? t('family.person.guardian') : t('who.guardian', { name: props.name })}
      description={t('family.person.guardianText')}
      value={props.value === null ? '' : String(props.value)}
      data={[
        { value: '', label: t('family.person.noGuardian') },
        ...props.guardians.map(({ index, name }) => ({ value: String(index), label: name })),
      ]}
      onChange={({ currentTarget: { value } }) => props.onChange(value === '' ? null : Number(value))}
    />
  );
}

/** Asks for a beneficiary's name and date of birth. Contact details are optional and folded away. */
export function BeneficiaryForm(props: BeneficiaryFormProps): React.JSX.Element {
  const { guardians, initial, next, onBack, onDone, onAnother } = props;
  const { t, i18n } = useTranslation('later');
  // The details are folded away, so those of the saved heir apply only while the form names that person.
  const [isSaved, setIsSaved] = useState(initial !== undefined);
  const blank = { contact: '', mail: '', language: i18n.language, guardianIndex: null };
  const [ofSaved, setOfSaved] = useState<Details>(initial ?? blank);
  const [ofOther, setOfOther] = useState<Details>(blank);
  const [details, setDetails] = isSaved ? [ofSaved, setOfSaved] : [ofOther, setOfOther];
  const wantsAnother = useRef(false);
  // Not a submit button, which the Enter key would then press. Safari 15 has no `requestSubmit`.
  const submitForAnother = ({ currentTarget: { form } }: React.MouseEvent<HTMLButtonElement>): void => {
    wantsAnother.current = true;
    form?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
    wantsAnother.current = false;
  };
  return (
    <IdentityForm
      whose="beneficiary"
      initial={initial ?? NOBODY}
      next={next}
      onBack={onBack}
      onTyped={({ identity }) =>
        setIsSaved(initial !== undefined && mayBeSamePerson(initial.identity, identity, Date.now()))
      }
      onDone={({ identity }) => {
        if (!isMailFit(details)) return;
        const { contact, mail, language, guardianIndex } = details;
        const submit = wantsAnother.current ? onAnother : onDone;
        submit?.({ digest: null, identity, guardianIndex, contact: contact.trim(), mail, language });
      }}
    >
      <Folded title={t('family.person.more')} mustShow={!isMailFit(details)}>
        <ReachFields reach={details} onChange={setDetails} isExecutor />
      </Folded>
      {guardians.length === 0 ? null : (
        <GuardianSelect
          guardians={guardians}
          value={details.guardianIndex}
          onChange={(guardianIndex) => setDetails({ ...details, guardianIndex })}
        />
      )}
      {onAnother === undefined ? null : (
        <Button variant="light" onClick={submitForAnother}>
          {t('who.another')}
        </Button>
      )}
    </IdentityForm>
  );
}
