import { Icon, type IconName } from '@wardkeep/ui';
import { Link } from 'react-router';

/** A large link in a `portal-doors` list. */
export function ActionLink(props: {
  readonly to: string;
  readonly icon: IconName;
  readonly title: string;
  readonly text: string;
  readonly tone?: 'task' | 'alarm';
}): React.JSX.Element {
  return (
    <li>
      <Link className="portal-door" to={props.to} data-tone={props.tone}>
        <Icon name={props.icon} size={30} />
        <span>
          <strong>{props.title}</strong>
          <span>{props.text}</span>
        </span>
      </Link>
    </li>
  );
}
