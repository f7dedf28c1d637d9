//! Copies bytes to and from a `Uint8Array`.

use crate::SecretBytes;
use rquickjs::{Ctx, Error, FromJs, IntoJs, Result, TypedArray, Value};

pub(crate) struct Bytes(pub SecretBytes);

impl Bytes {
    pub fn copy(bytes: impl AsRef<[u8]>) -> Self {
        Self(bytes.as_ref().into())
    }

    pub fn array<const N: usize>(&self) -> Result<&[u8; N]> {
        self.as_ref().try_into().map_err(|_| invalid("array of the required length"))
    }
}

/// Throws in the script.
pub fn invalid(wanted: &'static str) -> Error {
    Error::new_from_js("Uint8Array", wanted)
}

impl AsRef<[u8]> for Bytes {
    fn as_ref(&self) -> &[u8] {
        self.0.expose()
    }
}

impl<'js> FromJs<'js> for Bytes {
    fn from_js(ctx: &Ctx<'js>, value: Value<'js>) -> Result<Self> {
        let array = TypedArray::<u8>::from_js(ctx, value)?;
        // SAFETY: no script runs before the slice has been copied.
        #[allow(unsafe_code)]
        let bytes = unsafe { array.as_bytes() };
        bytes.map(Self::copy).ok_or_else(|| invalid("attached buffer"))
    }
}

impl<'js> IntoJs<'js> for Bytes {
    fn into_js(self, ctx: &Ctx<'js>) -> Result<Value<'js>> {
        TypedArray::<u8>::new_copy(ctx.clone(), self).map(TypedArray::into_value)
    }
}
