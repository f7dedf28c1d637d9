import { useTranslation } from 'react-i18next';
import { Navigate, Route, Routes } from 'react-router';
import ClaimPage from './claim-page.js';
import CorrectPage from './correct-page.js';
import JoinPage from './join-page.js';
import JoinedPage from './joined-page.js';
import OpenPage from './open-page.js';

export default function HeirsPages(): React.JSX.Element {
  // Loads the messages that these pages need.
  useTranslation(['heirs', 'later', 'estate']);
  return (
    <Routes>
      <Route index element={<OpenPage />} />
      <Route path="join" element={<JoinPage />} />
      <Route path="join/:claimId" element={<JoinPage />} />
      <Route path="joined/:claimId" element={<JoinedPage />} />
      <Route path=":claimId" element={<ClaimPage />} />
      <Route path=":claimId/correct" element={<CorrectPage />} />
      <Route path="*" element={<Navigate replace to="/" />} />
    </Routes>
  );
}
