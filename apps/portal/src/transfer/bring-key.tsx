/** A detour from a first enrolment to fetch the key of her other device. Two keys would be two separate owners. */
import { Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { useOverview } from '../device/use-overview.js';

/** History state of the pages of the detour. */
interface Detour {
  /** Props of a link to the step that she left. */
  readonly wayBack?: { readonly to: string; readonly state: unknown };
}

export const useDetour = (): Detour => (useLocation().state as Detour | null) ?? {};

/** Shown only while this device has no keys, because new backups keep using a key that it has. */
export function BringKeyOffer(): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const location = useLocation();
  const { data } = useOverview();
  if (data === undefined || [data.backups, data.enrolments, data.claims, data.joins].flat().length > 0) return null;
  const detour: Detour = { wayBack: { to: location.pathname, state: location.state } };
  return (
    <Text>
      {t('move.bring.question')}{' '}
      <Anchor component={Link} to="/move" state={detour} underline="always">
        {t('move.bring.title')}
      </Anchor>
    </Text>
  );
}
