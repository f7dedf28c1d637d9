import { encodeClaimContact, parseClaimContact } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { NOBODY } from '../backups/enrolment/person.js';
import { IdentityForm } from '../backups/enrolment/identity-form.js';
import { useSessionPerson } from '../backups/enrolment/session-state.js';
import { Correction, FindWrongClaim, type WrongClaim } from './correction.js';

function CorrectPerson({ wrong }: { readonly wrong: WrongClaim }): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const navigate = useNavigate();
  const { claim } = wrong;
  const sent = claim.sent === null ? NOBODY : { ...claim.sent, contact: parseClaimContact(claim.sent.contact).text };
  const [person, keepPerson, forgetPerson] = useSessionPerson(sent, claim.claimId);
  return (
    <Correction wrong={wrong} at="/claims" runText={t('recover.runText')} onOpened={forgetPerson}>
      {(open) => (
        <IdentityForm
          initial={person}
          contactHint={t('recover.contactHint')}
          next={t('correct.open')}
          onTyped={keepPerson}
          onBack={() => void navigate(-1)}
          onDone={({ identity, contact }) => open({ identity, contact: encodeClaimContact(contact, i18n.language) })}
        />
      )}
    </Correction>
  );
}

/** Corrects the identity sent with a recovery claim. */
export default function CorrectPage(): React.JSX.Element {
  useTranslation('later');
  return <FindWrongClaim>{(wrong) => <CorrectPerson wrong={wrong} />}</FindWrongClaim>;
}
