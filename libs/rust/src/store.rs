//! Where the device state is kept.

use crate::{BoxError, Error, ErrorCode, Secret, SecretBytes, async_trait, client::current_runtime};
use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use std::fs::{self, DirBuilder, File, TryLockError};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tokio::sync::Mutex;

/// Holds one text, the device state. It has private keys, so encrypt it. Only one client may use it at a time.
#[async_trait]
pub trait Store: Send + Sync + 'static {
    /// Returns `None` only if nothing was ever saved. After a failed read, `None` would lose the keys.
    async fn load(&self) -> Result<Option<Secret>, BoxError>;

    /// Replaces the text atomically, and returns once it is durable. The client waits for as long as that takes.
    async fn save(&self, text: Secret) -> Result<(), BoxError>;

    /// Without them, the text also holds documents and large backups until guardians have them, which can be 150 MB.
    fn attachments(&self) -> Option<&dyn Attachments> {
        None
    }
}

/// Holds byte strings of up to 16 MiB beside the state. They are already encrypted. A name is 64 hexadecimal digits.
#[async_trait]
pub trait Attachments: Send + Sync {
    /// Returns `None` only if there is none of this name.
    async fn load_attachment(&self, name: String) -> Result<Option<SecretBytes>, BoxError>;

    /// Stores the bytes atomically, and returns once they are durable.
    async fn save_attachment(&self, name: String, bytes: SecretBytes) -> Result<(), BoxError>;

    /// The client removes only what [`Attachments::list_attachments`] has named.
    async fn remove_attachment(&self, name: String) -> Result<(), BoxError>;

    /// The names of all stored byte strings.
    async fn list_attachments(&self) -> Result<Vec<String>, BoxError>;
}

/// The state file is this header, a random nonce, and the ciphertext with the header as associated data.
const HEADER: &[u8] = b"wardkeep device state 1\n";
const NONCE_BYTES: usize = 24;
const STATE_FILE: &str = "state.encrypted";
const NEXT_FILE: &str = "state.encrypted.next";
const ATTACHMENT: &str = "attachment-";
const LOCK_FILE: &str = "state.encrypted.lock";

/// A [`Store`] in a folder, encrypted with XChaCha20-Poly1305. A crash leaves either the old or the new state.
/// The operating system locks the folder until the store is dropped or its process ends.
pub struct FileStore(Arc<Mutex<Folder>>);

impl FileStore {
    /// Creates the folder if it is missing. `key` must be random, and belongs in the platform's keychain.
    ///
    /// # Errors
    ///
    /// [`ErrorCode::StateBusy`] if another store has the folder, [`ErrorCode::StoreUnreadable`] for a wrong key or a
    /// damaged file, and [`ErrorCode::StoreFailed`] if the folder cannot be used. Each leaves the state as it is.
    pub async fn open(folder: impl Into<PathBuf>, key: &[u8; 32]) -> Result<Self, Error> {
        let (path, cipher) = (folder.into(), XChaCha20Poly1305::new(key.into()));
        let opened = blocking(move || Folder::open(&path, cipher)).await;
        Ok(Self(Arc::new(Mutex::new(opened.map_err(|error| Error::wrap(ErrorCode::StoreFailed, error))?))))
    }
}

impl std::fmt::Debug for FileStore {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("FileStore(..)")
    }
}

impl FileStore {
    /// The blocking task owns the guard, so a later call also waits for the write of a dropped future.
    async fn with_folder<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Folder) -> Result<T, BoxError> + Send + 'static,
    ) -> Result<T, BoxError> {
        let folder = self.0.clone().lock_owned().await;
        blocking(move || work(&folder)).await
    }
}

#[async_trait]
impl Store for FileStore {
    async fn load(&self) -> Result<Option<Secret>, BoxError> {
        self.with_folder(Folder::read).await
    }

    async fn save(&self, text: Secret) -> Result<(), BoxError> {
        self.with_folder(move |folder| folder.write(&text)).await
    }

    fn attachments(&self) -> Option<&dyn Attachments> {
        Some(self)
    }
}

#[async_trait]
impl Attachments for FileStore {
    async fn load_attachment(&self, name: String) -> Result<Option<SecretBytes>, BoxError> {
        self.with_folder(move |folder| Ok(folder.find(&file_of(&name)?)?.map(SecretBytes::from))).await
    }

    async fn save_attachment(&self, name: String, bytes: SecretBytes) -> Result<(), BoxError> {
        self.with_folder(move |folder| folder.replace(&file_of(&name)?, bytes.expose())).await
    }

    async fn remove_attachment(&self, name: String) -> Result<(), BoxError> {
        self.with_folder(move |folder| Ok(fs::remove_file(folder.path.join(file_of(&name)?))?)).await
    }

    async fn list_attachments(&self) -> Result<Vec<String>, BoxError> {
        self.with_folder(|folder| {
            let files = fs::read_dir(&folder.path)?.map(|entry| Ok(entry?.file_name()));
            let files = files.collect::<io::Result<Vec<_>>>()?;
            let names = files.iter().filter_map(|file| file.to_str()?.strip_prefix(ATTACHMENT));
            Ok(names.filter(|name| is_name(name)).map(String::from).collect())
        })
        .await
    }
}

fn is_name(name: &str) -> bool {
    name.len() == 64 && name.bytes().all(|each| each.is_ascii_hexdigit())
}

fn file_of(name: &str) -> Result<String, BoxError> {
    is_name(name).then(|| format!("{ATTACHMENT}{name}")).ok_or("an attachment's name must be 64 hex digits".into())
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, BoxError> + Send + 'static,
) -> Result<T, BoxError> {
    current_runtime()?.spawn_blocking(work).await?
}

struct Folder {
    path: PathBuf,
    cipher: XChaCha20Poly1305,
    _lock: File,
}

impl Folder {
    fn open(path: &Path, cipher: XChaCha20Poly1305) -> Result<Self, BoxError> {
        let path = std::path::absolute(path)?;
        create_folder(&path)?;
        let lock = create_file(&path.join(LOCK_FILE))?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => Error::new(ErrorCode::StateBusy, "another client is using the folder").into(),
            TryLockError::Error(error) => BoxError::from(error),
        })?;
        let folder = Self { path, cipher, _lock: lock };
        // A store with a wrong key must never get to save.
        folder.read()?;
        Ok(folder)
    }

    fn find(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        match fs::read(self.path.join(name)) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            result => result.map(Some),
        }
    }

    fn read(&self) -> Result<Option<Secret>, BoxError> {
        let Some(file) = self.find(STATE_FILE)? else { return Ok(None) };
        let unreadable = || Error::new(ErrorCode::StoreUnreadable, "the key is wrong, or the state file is damaged");
        Ok(Some(self.decrypt(&file).ok_or_else(unreadable)?))
    }

    fn decrypt(&self, file: &[u8]) -> Option<Secret> {
        let (nonce, msg) = file.strip_prefix(HEADER)?.split_first_chunk::<NONCE_BYTES>()?;
        let text = self.cipher.decrypt(nonce.into(), Payload { msg, aad: HEADER }).ok()?;
        String::from_utf8(text).ok().map(Secret::from)
    }

    fn write(&self, text: &Secret) -> Result<(), BoxError> {
        let mut nonce = [0; NONCE_BYTES];
        getrandom::fill(&mut nonce).map_err(|error| error.to_string())?;
        let payload = Payload { msg: text.expose().as_bytes(), aad: HEADER };
        let ciphertext = self.cipher.encrypt(&nonce.into(), payload).or(Err("the state is too large to encrypt"))?;
        self.replace(STATE_FILE, &[HEADER, &nonce, &ciphertext].concat())
    }

    fn replace(&self, name: &str, content: &[u8]) -> Result<(), BoxError> {
        let next = self.path.join(NEXT_FILE);
        let mut file = create_file(&next)?;
        file.write_all(content)?;
        file.sync_all()?;
        fs::rename(next, self.path.join(name))?;
        Ok(sync_folder(&self.path)?)
    }
}

fn create_file(path: &Path) -> io::Result<File> {
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.write(true).create(true).truncate(true).open(path)
}

fn create_folder(path: &Path) -> io::Result<()> {
    let parents: Vec<_> = path.ancestors().take_while(|each| !each.exists()).filter_map(Path::parent).collect();
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(path)?;
    parents.into_iter().try_for_each(sync_folder)
}

/// Makes new names durable. Windows and some network file systems cannot sync a folder.
fn sync_folder(path: &Path) -> io::Result<()> {
    if cfg!(windows) {
        return Ok(());
    }
    match File::open(path)?.sync_all() {
        Err(error) if matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        result => result,
    }
}
