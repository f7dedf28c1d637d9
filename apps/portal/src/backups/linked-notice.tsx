import { Alert, Anchor } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { Link } from 'react-router';

/** A warning that ends with a link to its remedy. */
export function LinkedNotice(props: {
  readonly text: string;
  readonly action: string;
  readonly to: string;
  readonly state?: object;
}): React.JSX.Element {
  return (
    <Alert role="note" color="yellow" variant="light" icon={<Icon name="warning" />}>
      {props.text}{' '}
      <Anchor inherit c="inherit" underline="always" component={Link} to={props.to} state={props.state}>
        {props.action}
      </Anchor>
    </Alert>
  );
}
