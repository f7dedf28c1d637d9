use crate::support::*;
use std::fs;
use wardkeep::*;

/// The text "keys", as noble encrypts it. Every later release must read this file.
const FROZEN: &[u8] = b"wardkeep device state 1\nnnnnnnnnnnnnnnnnnnnnnnnn\
    \xa0\xd8\x27\x1e\xfb\x58\x88\xd7\xaa\x72\xf0\xd9\x6e\xf0\x33\x48\x49\xbf\xe1\x53";

#[tokio::test]
async fn saves_privately_and_encrypted_under_a_new_nonce() {
    let parent = tempfile::tempdir().unwrap();
    let folder = parent.path().join("new/folder");
    let (store, path) = (FileStore::open(&folder, KEY).await.unwrap(), folder.join("state.encrypted"));
    assert_eq!(store.load().await.unwrap(), None);
    let save = async || store.save("private keys".into()).await.map(|()| fs::read(&path).unwrap()).unwrap();
    assert_ne!(save().await, save().await);
    assert!(!String::from_utf8_lossy(&save().await).contains("private"));
    assert_eq!(store.load().await.unwrap(), Some("private keys".into()));
    #[cfg(unix)]
    for each in [folder, path] {
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&each.metadata().unwrap()) & 0o077, 0);
    }
}

#[tokio::test]
async fn refuses_a_second_user_until_the_first_is_dropped() {
    let folder = tempfile::tempdir().unwrap();
    let first = FileStore::open(folder.path(), KEY).await.unwrap();
    assert_eq!(code_of(FileStore::open(folder.path(), KEY).await), ErrorCode::StateBusy);
    drop(first);
    FileStore::open(folder.path(), KEY).await.unwrap();
}

#[tokio::test]
async fn refuses_a_wrong_key_and_any_damage_and_keeps_the_file() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("state.encrypted");
    let flipped = |at: usize| [&FROZEN[..at], &[FROZEN[at] ^ 1], &FROZEN[at + 1..]].concat();
    let damaged = (0..FROZEN.len()).flat_map(|at| [(FROZEN[..at].to_vec(), KEY), (flipped(at), KEY)]);
    for (file, key) in damaged.chain([(FROZEN.to_vec(), &[8; 32])]) {
        fs::write(&path, &file).unwrap();
        assert_eq!(code_of(FileStore::open(folder.path(), key).await), ErrorCode::StoreUnreadable);
        assert_eq!(fs::read(&path).unwrap(), file);
    }
    assert_eq!(code_of(FileStore::open(path, KEY).await), ErrorCode::StoreFailed);
}

#[tokio::test]
async fn keeps_the_old_state_after_an_interrupted_or_failed_save() {
    let folder = tempfile::tempdir().unwrap();
    let next = folder.path().join("state.encrypted.next");
    fs::write(folder.path().join("state.encrypted"), FROZEN).unwrap();
    fs::write(&next, [0; 1000]).unwrap();
    let store = FileStore::open(folder.path(), KEY).await.unwrap();
    assert_eq!(store.load().await.unwrap(), Some("keys".into()));
    store.save("second".into()).await.unwrap();
    fs::create_dir(&next).unwrap();
    store.save("third".into()).await.unwrap_err();
    assert_eq!(store.load().await.unwrap(), Some("second".into()));
}

#[tokio::test]
async fn keeps_the_scripts_attachments_beside_the_state() {
    let folder = tempfile::tempdir().unwrap();
    let functions = "async run({ store: { attachments } }) {
        const [kept, removed] = ['a', 'b'].map((digit) => digit.repeat(64));
        for (const name of [kept, removed]) await attachments.save(name, Uint8Array.of(1, 2));
        await attachments.remove(removed);
        return [await attachments.list(), [...(await attachments.load(kept))], await attachments.load(removed)];
    }, has: ({ store }) => 'attachments' in store";
    let client = scripted(FileStore::open(folder.path(), KEY).await.unwrap(), functions).await.unwrap();
    let found: (Vec<String>, Vec<u8>, Option<u8>) = client.call("run", ()).await.unwrap();
    assert_eq!(found, (vec!["a".repeat(64)], vec![1, 2], None));
    client.close().await;
    let store = FileStore::open(folder.path(), KEY).await.unwrap();
    assert_eq!(store.load_attachment("a".repeat(64)).await.unwrap(), Some(vec![1, 2].into()));
    store.load_attachment("../state.encrypted".into()).await.unwrap_err();
    let plain = scripted(MemoryStore::default(), functions).await.unwrap();
    assert!(!plain.call::<bool>("has", ()).await.unwrap());
}
