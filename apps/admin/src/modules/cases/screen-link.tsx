import { Button } from '@mantine/core';
import { createContext, useContext } from 'react';
import { Link } from 'react-router';
import { type CaseScreen, linkTo } from './case-screens.js';

/** The screens of this case that the operator can open. */
export const OpenScreens = createContext<readonly CaseScreen[]>([]);

/** Leads to a screen of the case, and is absent while that screen is not open to the operator. */
export function ScreenLink(props: {
  readonly to: CaseScreen;
  readonly label: string;
  readonly variant?: 'filled' | 'subtle';
}): React.JSX.Element | null {
  if (!useContext(OpenScreens).includes(props.to)) return null;
  return (
    <Button component={Link} to={linkTo(props.to)} variant={props.variant ?? 'default'} px="sm">
      {props.label}
    </Button>
  );
}
