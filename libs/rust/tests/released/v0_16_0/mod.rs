//! What 0.16.0 added: disputes, void deletions and new owner keys.

use crate::Data;
use wardkeep::*;

method!(restore_deleted_will(input: &RestoreDeletedWillInput) -> Result<Vec<ClaimedWill>, Error>);

implements!(RestoreDeletedWillInput: Data + Default);
fields!(RestoreDeletedWillInput { backup_id: String, claim_id: Option<String> });
built_with_default!(RestoreDeletedWillInput);

implements!(ClaimedWillStatus: Data);
variants!(ClaimedWillStatus:
    Deleted, Expired, NeedsApprovals, NeedsBackup, NeedsMeeting, Ready, TakenOver, Unsupported, Vetoed, Waiting
);

implements!(ClaimedWill: Data);
fields!(ClaimedWill {
    approvals_needed: u64, backup_id: String, committed_at: u64, dispute: Option<Dispute>, manifest_id: String,
    ready_at: Option<u64>, status: ClaimedWillStatus, void_deleted_at: Option<u64>
});

implements!(Dispute: Data);
fields!(Dispute { ends_at: Option<u64> });

implements!(DeletedWill: Data);
fields!(DeletedWill { backup_id: String, deleted_at: u64 });

fields!(ClaimedBackupStatus { dispute: Option<Dispute>, is_deletion_void: bool });
fields!(ProtectWalletRequest { may_make_new_key: bool });
fields!(WalletNotice::Unhealthy { is_recovery_forgotten: bool });
fields!(WalletRestore::Stopped { deleted_wills: Option<Vec<DeletedWill>>, is_disputed: bool });
fields!(WalletRestore::Waiting { is_disputed: bool });
