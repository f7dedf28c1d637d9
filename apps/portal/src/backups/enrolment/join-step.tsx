import { Page } from '@wardkeep/ui';
import { Stack } from '@mantine/core';
import { type ComponentProps, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../../device/use-overview.js';
import { openedCode } from '../../links/opened-link.js';
import { divertLetter } from '../../links/opened-paper.js';
import { Waiting } from '../../shell/waiting.js';
import { InviteStep } from './invite-step.js';

interface JoinStepProps {
  /** The welcome is on screen, while this step checks the invite of an opened link. */
  readonly isHidden: boolean;
  readonly onFailed: () => void;
  readonly onJoined: ComponentProps<typeof InviteStep>['onJoined'];
}

/** Checks the invite of an enrolment, and asks for one if no link has brought one that works. */
export default function JoinStep({ isHidden, onFailed, onJoined }: JoinStepProps): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { data: overview } = useOverview();
  const [opened] = useState(openedCode);
  if (overview === undefined) return isHidden ? null : <Waiting />;
  return (
    <Stack gap="lg" display={isHidden ? 'none' : undefined}>
      {isHidden ? null : <Page title={t('join.title')} text={t('join.text')} />}
      <InviteStep
        isForEnrolment
        overview={overview}
        onFailed={onFailed}
        onJoined={(federation, isKnown, code, owner) => {
          // Opening a link has already asked which flow is meant.
          if (code === opened || !divertLetter(code, 'protect')) onJoined(federation, isKnown, code, owner);
        }}
      />
    </Stack>
  );
}
