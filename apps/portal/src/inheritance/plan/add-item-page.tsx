import { Navigate, useParams } from 'react-router';
import { ProtectSteps } from '../../backups/enrolment/protect-steps.js';
import { OwnPlans } from './own-plans.js';
import { canGrow, findPlan, idOf } from './plans.js';

/** Protects another secret, or a will, for the beneficiaries of the backup in the route. */
export default function AddItemPage({ isWill = false }: { readonly isWill?: boolean }): React.JSX.Element {
  const { backupId } = useParams();
  return (
    <OwnPlans>
      {(own) => {
        const plan = findPlan(own.plans, backupId);
        if (plan === null || !canGrow(plan) || plan.federation.isWindingDown)
          return <Navigate replace to="/inheritance" />;
        return (
          <ProtectSteps
            federation={plan.federation}
            own={own}
            choice={{ to: 'plan', plan: idOf(plan) }}
            isWill={isWill}
          />
        );
      }}
    </OwnPlans>
  );
}
