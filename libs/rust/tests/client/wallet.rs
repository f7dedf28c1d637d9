//! The typed calls, against real nodes.

use crate::support::*;
use serde_json::json;
use wardkeep::*;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs nodes"]
async fn a_wallet_is_protected_updated_defended_and_restored() {
    let folder = tempfile::tempdir().unwrap();
    let start = async || Client::open(FileStore::open(folder.path(), KEY).await.unwrap()).await.unwrap();
    let mut request = first_request().await;
    request.wallet.invites.truncate(1);
    let meta = json!({ "wardkeep:invite": request.invite });
    request.invite = Some(Invite::Meta(meta.as_object().unwrap().clone()));
    let phone = start().await;
    let shown = phone.fetch_guardians(request.invite.as_ref().unwrap()).await.unwrap();
    assert_eq!((&*shown.guardians[2].name, &*shown.guardians[2].contact), ("Guardian 3", "call Guardian 3"));
    assert_eq!(code_of(phone.joined_guardians(None).await), ErrorCode::NotJoined);
    let (first, second) = tokio::try_join!(phone.protect_wallet(&request), phone.protect_wallet(&request)).unwrap();
    assert_eq!([first.status, second.status], [ProtectedWalletStatus::Enrolled, ProtectedWalletStatus::Unchanged]);
    phone.close().await;

    let phone = start().await;
    assert!(matches!(notices(&phone).await[..], [WalletNotice::Outdated { wallet: 0, needs_phrase: false, .. }]));
    let update = ProtectWalletRequest::update(wallet(), MEMORABLE);
    assert_eq!(phone.protect_wallet(&update).await.unwrap().backup_version, 2);
    assert_eq!(phone.joined_guardians(Some(&first.federation_id)).await.unwrap(), shown);
    assert!(phone.check_in(&first.backup_id, None).await.unwrap().at > 0);

    let thief = new_device().await;
    let theft = claim(&thief, &request).await;
    let WalletNotice::Claim { claim_id, backup_id, .. } = notices(&phone).await.remove(0) else { panic!("no claim") };
    phone.veto(&VetoInput::new(&first.federation_id, backup_id, &claim_id)).await.unwrap();
    let step = thief.restore_wallet(&theft).await.unwrap();
    assert!(matches!(step, WalletRestore::Stopped { reason: StopReason::Vetoed, .. }), "{step:?}");
    thief.drop_claim(&claim_id).await.unwrap();

    let next = new_device().await;
    let restore = claim(&next, &request).await;
    let typo = RestoreWalletRequest { memorable: Some("das weiße Brot".into()), ..restore.clone() };
    let error = next.restore_wallet(&typo).await.unwrap_err();
    assert_eq!((error.code, error.guesses_left), (ErrorCode::WrongMemorable, Some(9)));
    let (found, _) = restored(next.restore_wallet(&restore).await.unwrap());
    assert_eq!(found.take_over_error, None);
    assert!(!["winner", "fed1"].iter().any(|secret| format!("{found:?}").contains(secret)));
    assert_eq!(notices(&next).await, []);
    assert_eq!(code_of(phone.protect_wallet(&update).await), ErrorCode::OwnerKeyReplaced);
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn heirs_other_secrets_and_chosen_conditions_survive_a_restore() {
    let (phone, mut request) = (new_device().await, first_request().await);
    let Some(Invite::Code(invite)) = &request.invite else { panic!("no invite") };
    phone.join(invite).await.unwrap();
    let heir = ExecutorInput::new(first_request().await.identity.unwrap());
    let heirs = phone.name_executors(&[heir], None).await.unwrap();
    let policy = Some(InheritancePolicy { executors: heirs.named, ..Default::default() });
    let phrase = Some(phone.generate_secret_phrase().await.unwrap());
    let bytes = SecretBytes::from(vec![0, 255, 7]);
    let file = SecretToEnrol::new("key", "file", bytes.clone());
    request.inheritance = Some(InheritanceToEnrol { phrase, policy: policy.clone() });
    request.plan = Some(Plan { executors: heirs.told.clone(), ..Default::default() });
    request.other_secrets = Some(vec![file]);
    request.min_receipts = Some(MinReceipts::Count(3));
    let ProtectedWallet { federation_id, backup_id, .. } = phone.protect_wallet(&request).await.unwrap();
    // A recent change makes the restore ask which conditions are hers.
    let change = json!({ "backupId": backup_id, "mail": "other@example.org" });
    phone.call::<serde_json::Value>("changeOwnerContact", [change]).await.unwrap();

    let next = new_device().await;
    let restore = claim(&next, &request).await;
    let (found, others) = restored(next.restore_wallet(&restore).await.unwrap());
    let BackupSecret { label, kind, bytes: found_bytes, .. } = &others[0].secrets[0];
    assert_eq!((label.as_str(), kind.as_str(), found_bytes), ("key", "file", &bytes));
    assert_eq!(found.take_over_error.unwrap().code, ErrorCode::ConditionsUnconfirmed);
    let hers = next.fetch_conditions(&backup_id, None).await.unwrap().remove(0);
    next.choose_conditions(&ConditionsChoice::new(federation_id, backup_id, &hers)).await.unwrap();
    assert_eq!((hers.paths.inheritance, hers.plan.unwrap().executors), (policy, heirs.told));
    assert_eq!(restored(next.restore_wallet(&restore).await.unwrap()).0.take_over_error, None);
    assert!(next.finish_recovery(&(&others[0]).into()).await.unwrap());
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn a_backup_by_name_needs_consent_unless_its_seed_is_new() {
    let (phone, ProtectWalletRequest { invite, identity, .. }) = (new_device().await, first_request().await);
    let mut request = ProtectWalletRequest::by_name(wallet(), invite.unwrap(), identity.unwrap(), "0712 345678");
    request.country = Some("KE".into());
    assert_eq!(code_of(phone.protect_wallet(&request).await), ErrorCode::GuardiansUnconfirmed);
    let warning = phone.fetch_guardian_warning(&request).await.unwrap().unwrap();
    assert_eq!((&warning.reason, warning.guardians.len()), (&WarningReason::UnknownSeed, 3));
    request.consent = Some(warning.consent);
    assert_eq!(phone.protect_wallet(&request).await.unwrap().status, ProtectedWalletStatus::Enrolled);
    assert_eq!(phone.check_wallets(&[wallet()]).await.unwrap(), []);
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn a_withdrawn_claim_is_forgotten() {
    let (device, ProtectWalletRequest { invite, identity, .. }) = (new_device().await, first_request().await);
    device.restore_wallet(&RestoreWalletRequest { invite, identity, ..Default::default() }).await.unwrap();
    let withdrawn = device.withdraw_claim(None).await.unwrap();
    assert!(withdrawn.guardians.iter().any(|each| each.outcome == OutcomeKind::Ok));
    assert_eq!(code_of(device.restore_wallet(&Default::default()).await), ErrorCode::NotClaimed);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs nodes"]
async fn the_client_takes_its_time_from_the_clock() {
    let tomorrow = || std::time::SystemTime::now() + std::time::Duration::from_hours(24);
    let phone = Client::open_with_clock(MemoryStore::default(), Line::default(), tomorrow).await.unwrap();
    phone.protect_wallet(&first_request().await).await.unwrap();
    let found = notices(&phone).await;
    let [notice @ WalletNotice::ClockWrong { .. }] = &found[..] else { panic!("{found:?}") };
    assert!(describe_notice(notice, &WordingOptions::default()).unwrap().text.contains("ahead by about 24 hours"));
}
