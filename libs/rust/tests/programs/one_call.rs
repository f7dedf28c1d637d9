//! Starts a client, makes one call and exits, for the vector tests and the benchmark. Input and output are JSON.

use serde_json::{Value, json};
use std::{io, time::Instant};
use wardkeep::{BoxError, Client, FileStore, RustlsHttp};

#[derive(serde::Deserialize)]
struct Input {
    folder: String,
    name: String,
    args: Value,
    /// Replaces the client. Its functions take no context.
    script: Option<String>,
}

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let Input { folder, name, args, script } = serde_json::from_str(&io::read_to_string(io::stdin())?)?;
    let is_plain = script.is_some();
    let start = Instant::now();
    let client = Client::open_with_script(FileStore::open(folder, &[7; 32]).await?, RustlsHttp::new()?, script).await?;
    let load_ms = start.elapsed().as_millis();
    let result: Value = if is_plain { client.call_plain(&name, args).await? } else { client.call(&name, args).await? };
    // Only Linux reports memory there.
    let status = std::fs::read_to_string("/proc/self/status").ok();
    println!("{}", json!({ "result": result, "loadMs": load_ms, "status": status }));
    client.close().await;
    Ok(())
}
